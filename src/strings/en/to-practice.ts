/** The links that lead to practice. Its other texts are loaded later. */

export const practice = 'Practice';
export const introduction = 'Be the process: answer questions from random runs, as many as you like.';
export const searchWords = 'quiz, test yourself, exam questions, revision, homework, worksheet, problem set, drill';
export const practiceOf = (topic: string) => `Practice: ${topic}`;
export const mastered = (count: number, all: number) => `${count} of ${all} mastered`;
