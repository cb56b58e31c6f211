/** The translated texts that only retired questions use. */

export const electionTitle = 'Winning an election';
export const asksElection = (server: string) => `${server} is a candidate. Does it become the leader with this answer?`;
export const whyElection =
  'Any two majorities share a server, which votes only once in a term. So a term has at most one leader.';
export const votes = 'votes so far';
export const servers = 'servers in all';
export const granted = 'vote granted';
export const sendTitle = 'Sending a message';
export const asksSend = (process: string) => `${process} sends a message. Which timestamp does the message carry?`;
export const whySend =
  'The send is an event too. The message carries its timestamp, so that the receive event gets a later one.';
