/** Lets the clients of a member share a card, where their own cards have no room. */
import type { StageMessages } from '../menus/menuItems.ts';
import type { ClientView } from './clientViews.ts';

type Views = readonly ClientView[];

/** Merges the clients that have the same type of command and the same state. */
export function mergeEqual(views: Views, messages: StageMessages, members: readonly number[]): Views {
  const keyOf = (view: ClientView) => (view.leases ? view.ordinal : [view.request.split(' ')[0], view.result, view.fault].join());
  return mergeGroups(views, members, keyOf, (latest, group, count) => {
    const words = latest.request.split(' ');
    const shared = words.findIndex((word, i) => group.some(({ request }) => request.split(' ')[i] !== word));
    const request = shared < 0 ? latest.request : `${words.slice(0, shared).join(' ')} …`;
    return { ...latest, count, name: messages.clientCount(count), isNamed: true, request, note: undefined };
  });
}

/** Keeps the card of each member's latest request or of a watch event that has just arrived, and counts the other clients on it. */
export function mergeAtMembers(views: Views, messages: StageMessages, members: readonly number[]): Views {
  return mergeGroups(
    views,
    members,
    () => '',
    (latest, _, count) => ({
      ...latest,
      others: { text: messages.moreClients(count - (latest.count ?? 1)), total: messages.clientCount(count) },
    }),
  );
}

function mergeGroups(
  views: Views,
  members: readonly number[],
  keyOf: (view: ClientView) => unknown,
  merge: (latest: ClientView, group: Views, clients: number) => ClientView,
): Views {
  return views.flatMap((view) => {
    const group = views.filter((other) => other.member === view.member && keyOf(other) === keyOf(view));
    if (group.length === 1 || view.member === 0 || !members.includes(view.member)) return view;
    if (view !== group[0]) return [];
    const latest = group.find(({ arrival }) => arrival) ?? group.reduce((a, b) => (b.id > a.id ? b : a));
    const clients = group.reduce((sum, { count = 1 }) => sum + count, 0);
    return merge(latest, group, clients);
  });
}
