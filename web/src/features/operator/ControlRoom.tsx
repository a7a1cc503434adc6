// The operator's page: an operator's account or the token at the door, then what needs attention, and the chosen tab.
import { type ReactNode, useState } from 'react';
import { Button, ButtonLink } from '@/components/Button';
import { Field } from '@/components/Field';
import { Form } from '@/components/Form';
import { Notice } from '@/components/Notice';
import { Panel } from '@/components/Page';
import { type Account, useAccount } from '@/lib/account';
import { as_operator } from '@/lib/api';
import { wayIn } from '@/lib/router';
import { useCurrentUser } from '@/lib/session';
import { readStored, removeStored, writeStored } from '@/lib/storage';
import { Health } from './Health';
import { nodeOf, nodesOf, type Readings } from './samples';
import { Worries } from './Worries';
import css from './operator.module.css';
import { useStats } from './useStats';

const stored = 'usher:operator-token';

interface Props {
  notices: (token: string) => ReactNode; // shown on every tab
  secondFactor: (account: Account) => ReactNode; // sets one up
  children: (token: string, readings: Readings) => ReactNode;
}

export function ControlRoom(props: Props) {
  const [token, setToken] = useState(() => readStored<string>('session', stored));
  const enter = (value: string) => {
    writeStored('session', stored, value);
    setToken(value);
  };
  const leave = () => {
    removeStored('session', stored);
    setToken(null);
  };
  const account = useAccount();
  if (token !== null) return <Board key={token} token={token} onLeave={leave} {...props} />;
  return account?.operator ? <OwnBoard account={account} {...props} /> : <Door account={account} onEnter={enter} />;
}

function OwnBoard({ account, ...props }: Props & { account: Account }): ReactNode {
  // It stays until the operator goes on, because it shows the recovery codes only once.
  const [isSettingUp, setSettingUp] = useState(!account.secondFactor);
  if (!isSettingUp && account.secondFactor) return <Board token={as_operator} {...props} />;
  return (
    <div className={css.door}>
      {!account.secondFactor && <Notice title="You are an operator of this shop">Set up a second factor to open the control room.</Notice>}
      {props.secondFactor(account)}
      {account.secondFactor && (
        <Button look="primary" wide onClick={() => setSettingUp(false)}>
          Open the control room
        </Button>
      )}
    </div>
  );
}

function Door({ account, onEnter }: { account: Account | undefined; onEnter: (token: string) => void }) {
  const [text, setText] = useState('');
  const user = useCurrentUser();
  return (
    <div className={css.door}>
      {user === null && (
        <ButtonLink look="primary" to={wayIn()}>
          Sign in as an operator
        </ButtonLink>
      )}
      {account && <Notice title="This account is not an operator">An operator can add it. On the server, “usher operator link” does the same.</Notice>}
      <Panel>
        <Form label="Control room" error={null} onSubmit={() => text.trim() && onEnter(text.trim())}>
          <Field
            label="Operator token"
            hint="Instead of an account: the node’s USHER_OPERATOR_TOKEN. It is kept in this tab only."
            type="password"
            name="operator-token"
            autoComplete="off"
            value={text}
            onChange={(event) => setText(event.target.value)}
          />
          <Button type="submit" wide>
            Open
          </Button>
        </Form>
      </Panel>
    </div>
  );
}

function Board({ token, notices, children, onLeave }: Props & { token: string; onLeave?: () => void }) {
  const { state, samples: ofAll } = useStats(token);
  const [wanted, setWanted] = useState(0);
  const nodes = nodesOf(ofAll);
  const node = nodes.includes(wanted) ? wanted : nodes[0];
  const samples = ofAll.filter((sample) => nodeOf(sample) === node);
  if (state === 'refused' || state === 'blocked') {
    const refusal = onLeave ? 'The node does not accept this token. Behind the supplied proxies, it works only on the server itself, so sign in with an operator’s account.' : 'This account is no longer an operator, or it is signed out.';
    return (
      <Notice tone="bad" actions={onLeave && <Button onClick={onLeave}>Try again</Button>}>
        {state === 'blocked' ? 'A proxy in front of the shop refuses /api/admin from this machine. Update its configuration to the one that comes with this release.' : refusal}
      </Notice>
    );
  }
  const latest = samples.at(-1);
  return (
    <div className={css.board}>
      {state === 'away' && <Notice tone="wait">The node is not answering. Trying again every second.</Notice>}
      {nodes.length > 1 && <NodeChoice nodes={nodes} shown={node} onChoose={setWanted} />}
      {latest && <Health token={token} />}
      {latest && <Worries stats={latest.stats} now_ms={latest.at_ms} />}
      {latest && notices(token)}
      {latest && children(token, { samples, latest })}
      {onLeave && (
        <div>
          <Button onClick={onLeave}>Lock</Button>
        </div>
      )}
    </div>
  );
}

function NodeChoice(props: { nodes: number[]; shown: number | undefined; onChoose: (node: number) => void }) {
  return (
    <fieldset className={css.subjects}>
      <legend className="visually-hidden">Show metrics for</legend>
      {props.nodes.map((node) => (
        <label key={node}>
          <input type="radio" name="node" checked={node === props.shown} onChange={() => props.onChoose(node)} />
          <span>{`Node ${node}`}</span>
        </label>
      ))}
    </fieldset>
  );
}
