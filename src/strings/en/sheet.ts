/** Drawing events and messages on the sheet of a logical clock. */

export const drawYourOwn = 'Draw your own diagram';
export const addEvent = 'Add event';
export const addMessage = 'Add message';
export const deleteSelected = 'Delete';
export const deleteEvent = 'Delete event';
export const deleteMessage = 'Delete message';
export const moveEvent = 'Move event';
export const moveMessage = 'Move message';
export const cannotAct = (process: string) => `${process} is down or paused at that time, so it cannot have an event.`;
export const keepsOrder = 'The links of this run keep messages in order, so one cannot overtake another.';
export const addBar = 'Add bar';
