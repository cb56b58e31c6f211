import { describeScenes } from './law.ts';

describeScenes(3);
