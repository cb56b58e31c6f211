// Programs whose verdict depends on how hard the run is.
import { program } from './node.mjs';

const variant = (setUp) => program(import.meta.url, setUp);
const readSum = (node, callback) => node.read('seq-kv', 'sum', (value = 0) => callback(value));

const storedCounter = (setUpReads) =>
  variant((node) => {
    node.on('add', ({ delta }, reply) => node.update('seq-kv', 'sum', (sum = 0) => sum + delta, reply));
    setUpReads(node);
  });

/** Wrong: trusts one read of seq-kv. */
export const staleCounter = storedCounter((node) =>
  node.on('read', (_, reply) => readSum(node, (value) => reply({ value }))),
);

/** Right: refreshes its value in the background. */
export const pollingCounter = storedCounter((node) => {
  let value = 0;
  node.every(4000, () =>
    readSum(node, (sum) => {
      value = sum;
    }),
  );
  node.on('read', (_, reply) => reply({ value }));
});

/** Wrong: answers with the sum after its own last add. */
export const cachingCounter = variant((node) => {
  let value = 0;
  const addTo =
    (delta) =>
    (sum = 0) => {
      value = sum + delta;
      return value;
    };
  node.on('add', ({ delta }, reply) => node.update('lin-kv', 'sum', addTo(delta), reply));
  node.on('read', (_, reply) => reply({ value }));
});

/** Wrong: does not look at the answer to its cas. */
export const carelessCounter = variant((node) => {
  node.on('add', ({ delta }, reply) =>
    readSum(node, (from) =>
      node.call('seq-kv', { type: 'cas', key: 'sum', from, to: from + delta, create_if_not_exists: true }, () =>
        reply(),
      ),
    ),
  );
  node.on('read', (_, reply) => readSum(node, (value) => reply({ value })));
});

/** Wrong: sends its total only when a client adds. */
export const pushingCounter = variant((node) => {
  const totals = {};
  node.on('add', ({ delta }, reply) => {
    totals[node.id] = (totals[node.id] ?? 0) + delta;
    node.sendToOthers({ type: 'total', total: totals[node.id] });
    reply();
  });
  node.on('total', ({ total }, _, from) => {
    totals[from] = Math.max(total, totals[from] ?? 0);
  });
  node.on('read', (_, reply) => reply({ value: Object.values(totals).reduce((a, b) => a + b, 0) }));
});

/** Right: doubles its wait after every unanswered attempt. */
export const patientBroadcast = variant((node) => {
  const seen = new Set();
  const deliver = (peer, message, wait) => {
    let isConfirmed = false;
    node.call(peer, { type: 'copy', message }, () => {
      isConfirmed = true;
    });
    node.after(wait, () => isConfirmed || deliver(peer, message, 2 * wait));
  };
  node.on('topology', (_, reply) => reply());
  node.on('broadcast', ({ message }, reply) => {
    for (const peer of node.ids) deliver(peer, message, 150);
    reply();
  });
  node.on('copy', ({ message }, reply) => {
    seen.add(message);
    reply();
  });
  node.on('read', (_, reply) => reply({ messages: [...seen] }));
});

/** Wrong: takes offsets from lin-kv, copies each entry to the others, and polls across holes. */
export const logWithHoles = variant((node) => {
  const logs = {};
  const keep = ({ key, offset, msg }) => {
    logs[key] ??= [];
    logs[key][offset] = [offset, msg];
  };
  node.on('send', ({ key, msg }, reply) => {
    const entry = { type: 'copy', key, msg };
    const take = (next = 0) => {
      entry.offset = next;
      return next + 1;
    };
    node.update('lin-kv', key, take, () => {
      keep(entry);
      node.sendToOthers(entry);
      reply({ offset: entry.offset });
    });
  });
  node.on('copy', keep);
  node.on('poll', ({ offsets }, reply) => {
    const found = Object.entries(offsets).map(([key, from]) => [key, logs[key]?.slice(from).filter(Boolean) ?? []]);
    reply({ msgs: Object.fromEntries(found) });
  });
  node.on('commit_offsets', (_, reply) => reply());
  node.on('list_committed_offsets', (_, reply) => reply({ offsets: {} }));
});

/** Right for one node, but a poll of many logs takes long, and gets only four messages of each. */
export const slowLog = variant((node) => {
  const logs = {};
  node.on('send', ({ key, msg }, reply) => {
    logs[key] ??= [];
    reply({ offset: logs[key].push([logs[key].length, msg]) - 1 });
  });
  node.on('poll', ({ offsets }, reply) => {
    const found = Object.entries(offsets).map(([key, from]) => [key, logs[key]?.slice(from, from + 4) ?? []]);
    node.after(found.length > 20 ? 6000 : 0, () => reply({ msgs: Object.fromEntries(found) }));
  });
  node.on('commit_offsets', (_, reply) => reply());
  node.on('list_committed_offsets', (_, reply) => reply({ offsets: {} }));
});
