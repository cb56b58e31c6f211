// A Vitest reporter that names a failure when it happens. The others wait for the end, which a long run may not reach.
export const FAILING = 'failing';

export default class FailureReporter {
  onTestCaseResult(test) {
    const { state, errors } = test.result();
    if (state !== 'failed') return;
    const [reason] = (errors[0]?.message ?? '').split('\n');
    process.stdout.write(`\n${FAILING} ${test.module.relativeModuleId} > ${test.fullName}: ${reason}\n`);
  }
}
