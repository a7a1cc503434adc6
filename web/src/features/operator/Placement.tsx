// Where each shard is stored. Shards with the same replicas and state share a row.
import type { Cluster } from '@/lib/schema';
import { Table } from './Table';

const shard_states = { healthy: 'Healthy', moving: 'Moving', underReplicated: 'Under-replicated', leaderless: 'No leader' };

type Shard = NonNullable<Cluster['placement']>[number];

function stateOf({ leader, isUnderReplicated, isMoving }: Shard): keyof typeof shard_states {
  if (leader === 0) return 'leaderless';
  if (isUnderReplicated) return 'underReplicated';
  return isMoving ? 'moving' : 'healthy';
}

/** Ascending numbers as "0–21, 40". */
function ranges(numbers: number[]): string {
  const firsts = numbers.filter((number, at) => numbers[at - 1] !== number - 1);
  const lasts = numbers.filter((number, at) => numbers[at + 1] !== number + 1);
  return firsts.map((first, at) => (first === lasts[at] ? `${first}` : [first, lasts[at]].join('–'))).join(', ');
}

const nodeList = (nodes: number[]): string => nodes.join(', ') || 'None';

export function Placement({ placement, replicas }: { placement: Shard[]; replicas: number | string }) {
  const groups = new Map<string, { sample: Shard; shards: number[] }>();
  for (const each of placement) {
    const key = JSON.stringify([stateOf(each), each.voters, each.learners, each.target]);
    const group = groups.get(key) ?? { sample: each, shards: [] };
    group.shards.push(each.shard);
    groups.set(key, group);
  }
  return (
    <>
      <Table title="Placement" head={['Shards', 'State', 'Voters', 'Learners', 'Target nodes']}>
        {[...groups].map(([key, { sample, shards }]) => (
          <tr key={key}>
            <th scope="row">{ranges(shards)}</th>
            <td data-bad={sample.leader === 0 || sample.isUnderReplicated}>{shard_states[stateOf(sample)]}</td>
            <td>{nodeList(sample.voters)}</td>
            <td>{nodeList(sample.learners)}</td>
            <td>{nodeList(sample.target)}</td>
          </tr>
        ))}
      </Table>
      <p className="soft">{`Replication factor: ${replicas}`}</p>
    </>
  );
}
