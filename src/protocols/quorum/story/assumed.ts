/** The rules that sentences assume, by what they ensure. */
import { keepsVersions, nextVersion, prefersAnswer, replyCounts } from '../algorithm/client.ts';
import { replaces } from '../algorithm/replica.ts';
import { hasEnoughAcks, hasEnoughAnswers } from '../algorithm/sizes.ts';

/** An operation ends once R or W different replicas have answered it. */
export const QUORUM_RULES = [replyCounts, hasEnoughAnswers, hasEnoughAcks];
/** A later write gets a higher tag. */
export const VERSION_RULES = [nextVersion, keepsVersions];
/** The higher tag wins. */
export const ORDER_RULES = [replaces, prefersAnswer];
