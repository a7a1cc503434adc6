// The operator's page: a token at the door, then what needs attention, and the chosen tab.
import { type ReactNode, useState } from 'react';
import { Button } from '@/components/Button';
import { Field } from '@/components/Field';
import { Form } from '@/components/Form';
import { Notice } from '@/components/Notice';
import { Panel } from '@/components/Page';
import { readStored, removeStored, writeStored } from '@/lib/storage';
import { Health } from './Health';
import { nodeOf, nodesOf, type Readings } from './samples';
import { Worries } from './Worries';
import css from './operator.module.css';
import { useStats } from './useStats';

const stored = 'usher:operator-token';

interface Props {
  notices: (token: string) => ReactNode; // shown on every tab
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
  return token === null ? <Door onEnter={enter} /> : <Board key={token} token={token} onLeave={leave} {...props} />;
}

function Door({ onEnter }: { onEnter: (token: string) => void }) {
  const [text, setText] = useState('');
  return (
    <div className={css.door}>
      <Panel>
        <Form label="Control room" error={null} onSubmit={() => text.trim() && onEnter(text.trim())}>
          <Field
            label="Operator token"
            hint="The node’s USHER_OPERATOR_TOKEN. It is kept in this tab only."
            type="password"
            name="operator-token"
            autoComplete="off"
            value={text}
            onChange={(event) => setText(event.target.value)}
          />
          <Button look="primary" type="submit" wide>
            Open
          </Button>
        </Form>
      </Panel>
    </div>
  );
}

function Board({ token, notices, children, onLeave }: Props & { token: string; onLeave: () => void }) {
  const { state, samples: ofAll } = useStats(token);
  const [wanted, setWanted] = useState(0);
  const nodes = nodesOf(ofAll);
  const node = nodes.includes(wanted) ? wanted : nodes[0];
  const samples = ofAll.filter((sample) => nodeOf(sample) === node);
  if (state === 'refused') {
    return (
      <Notice tone="bad" actions={<Button onClick={onLeave}>Try again</Button>}>
        The node does not accept this token.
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
      <div>
        <Button onClick={onLeave}>Lock</Button>
      </div>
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
