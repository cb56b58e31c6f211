import { describeScenes } from './law.ts';

describeScenes(2);
