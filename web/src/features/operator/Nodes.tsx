// The nodes of a cluster, as the one that is asked sees them; nothing of a node that is alone.
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { Notice } from '@/components/Notice';
import { hasStatus, send } from '@/lib/api';
import { formatCount } from '@/lib/format';
import type { Cluster } from '@/lib/schema';
import { Placement } from './Placement';
import { Table } from './Table';
import { patience_ms } from './useStats';

const node_states = { member: 'Up', founding: 'Bootstrapping', joining: 'Joining', leaving: 'Leaving', drained: 'Drained', learner: 'Up, non-voting' };

const period_ms = 1_000;

// How often a shard was seen to get another leader, or one after none.
function useElections(leaders: number[] | undefined): number {
  const [seen, setSeen] = useState({ leaders, elections: 0 });
  if (leaders !== seen.leaders) {
    const before = seen.leaders ?? leaders;
    const won = leaders?.filter((leader, shard) => leader !== 0 && leader !== before?.[shard]).length ?? 0;
    setSeen({ leaders, elections: seen.elections + won });
  }
  return seen.elections;
}

/** `shown`: whose figures are on the page; behind a balancer another one may be asked. */
export function Nodes({ token, shown }: { token: string; shown: number | undefined }) {
  const { data } = useQuery({
    queryKey: ['cluster', token],
    queryFn: async ({ signal }) => (await send<Cluster>('GET', '/api/admin/nodes', { bearer: token, fresh: true, patience_ms, signal })).data,
    refetchInterval: ({ state }) => !hasStatus(state.error, 404) && period_ms,
  });
  const elections = useElections(data?.leaders);
  if (!data) return null;
  return (
    <>
      {data.shardsWithoutLeader > 0 && <Notice tone="bad">{`${data.shardsWithoutLeader} shards have no leader: writes to them are blocked.`}</Notice>}
      {!!data.shardsUnderReplicated && <Notice tone="bad">{`Under-replicated shards: ${data.shardsUnderReplicated}. Start or replace the missing nodes before you stop another.`}</Notice>}
      {!!data.shardsMoving && <Notice tone="wait">{`Shards moving between nodes: ${data.shardsMoving}`}</Notice>}
      {data.vitalZones?.map((zone) => <Notice key={zone}>{`Quorum is lost if zone ${zone} fails.`}</Notice>)}
      <Table title="Nodes" head={['Node', 'Address', 'State', 'Shards led', 'Voter in', 'Behind', 'Shards held', 'Records']}>
        {data.nodes.map(({ node, address, zone, state, isConnected, leads, votesIn, behind, assigned, holds, records }) => (
          <tr key={node}>
            <th scope="row">{node === (shown || data.node) ? `${node} (this one)` : node}</th>
            <td>{zone ? `${address} in ${zone}` : address}</td>
            <td data-bad={!isConnected}>{isConnected ? node_states[state] : 'Not connected'}</td>
            <td>{`${leads} of ${data.shards}`}</td>
            <td>{`${votesIn} of ${Math.max(votesIn, assigned ?? data.shards)}`}</td>
            <td>{formatCount(behind)}</td>
            <td>{holds}</td>
            <td>{records !== undefined && formatCount(records)}</td>
          </tr>
        ))}
      </Table>
      <p className="soft">{`Leaders elected since this page was opened: ${formatCount(elections)}`}</p>
      {data.placement && <Placement placement={data.placement} replicas={data.replicas ?? 'all'} />}
    </>
  );
}
