// A service that keeps a copy of all tickets. Start as many copies of it as you like; any may die.
//
//   NATS_URL=nats://127.0.0.1:4222 node dist/nats.js FOLDER
//
// Each event goes to one copy, those of one ticket maybe to two at a time, and again when nobody has
// said that it is done. usher.ts is the same without a broker.
import { AckPolicy, DeliverPolicy, jetstreamManager } from '@nats-io/jetstream';
import { connect, nanos } from '@nats-io/transport-node';
import { take, type Ticket } from './tickets.js';

const connection = await connect({ servers: process.env.NATS_URL, maxReconnectAttempts: -1 });
const manager = await jetstreamManager(connection);
const subject = 'usher.ticket.*';
const stream = await manager.streams.find(subject);
const { name } = await manager.consumers.add(stream, {
  durable_name: 'ticket-replica',
  filter_subject: subject,
  deliver_policy: DeliverPolicy.All,
  ack_policy: AckPolicy.Explicit,
  ack_wait: nanos(5_000),
});
const consumer = await manager.jetstream().consumers.get(stream, name);

for await (const message of await consumer.consume()) {
  if (take(message.json<{ data: Ticket }>().data)) message.ack();
}
