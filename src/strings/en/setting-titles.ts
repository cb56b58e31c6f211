/** The settings that every protocol has, as a plot and the answer to an edit name them. */

export const SYSTEM_TITLES = {
  delay: 'Network delay',
  tail: 'Long tail of the delay',
  loss: 'Message loss',
  duplicate: 'Duplicated messages',
  fifo: 'Links keep the order',
  transport: 'Transport',
  timing: 'Timing model',
  process: 'Process model',
  gst: 'Stabilization time',
  service: 'Time for each message',
  serviceTimes: 'Kind of service times',
  queue: 'Limit of each server’s queue',
  arrivals: 'Kind of arrivals',
};
export const processes = 'Processes';
export const clients = 'Clients';
