/** The overview of topics, and the page of one. */

export const topics = 'Topics';
export const bigIdeas = 'Big ideas';
export const startHere = 'Start here';
export const continueHere = 'Continue here';
export const allLessonsInOrder = (count: number) => `All ${count} lessons, in order`;
export const lessonsOf = (finished: number, all: number) => `${finished} of ${all} lessons`;
export const searchFor = (typed: string) => `Search: ${typed}`;
export const aboutElections = 'A majority of votes makes a leader';
export const aboutConsistency = 'Linearizable, sequential, eventual; CAP';
export const makeYourOwn = 'Make your own';
export const writeALesson = 'Write a lesson';
export const newAlgorithm = 'New algorithm';
export const importALog = 'Import a log or a diagram';

export const lessons = 'Lessons';
export const firstSteps = 'First steps';
export const goingDeeper = 'Going deeper';
export const advanced = 'Advanced';
export const lessonLength = (steps: number, minutes: number) => `${steps} steps, about ${minutes} min`;
export const atStep = (step: number) => `at step ${step}`;
export const readOfQuestionsAnswered = (done: number, asked: number) => `read, ${done} of ${asked} questions answered`;
export const finished = '✓ finished';

export const takeTheLesson = (minutes: number) => `Take the lesson · ${minutes} min`;
export const continueTheLesson = 'Continue the lesson';
export const openTheLessonAgain = 'Open the lesson again';
export const openInTheWorkbench = 'Open in the workbench';
export const present = 'Present';
export const beforeThis = 'Before this';
export const afterThis = 'After this';
export const usedIn = 'Used in';
export const read = 'Read';
export const whatCanGoWrong = 'What can go wrong';
export const enterYourOwnExample = 'Enter your own example';
export const editThisExample = 'Edit this example';
export const goFurther = 'Go further';
export const famousFailure = 'Famous failure';
export const exercise = 'Exercise';
export const codeToChange = 'Code to change';
export const allRuns = 'All runs';
export const moreBelow = 'More';
export const runNotLoaded = 'The run could not be loaded. Reload the page when the network is back.';
export const noSuchTopic = 'No such topic';
export const thereIsNoTopicCalled = (id: string) => `There is no topic called "${id}".`;
export const seeAllTopics = 'See all topics';
export const howTheModelDiffers = 'How this model differs from the real system';
