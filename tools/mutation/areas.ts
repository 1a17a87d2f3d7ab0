/** Paths are glob patterns, relative to the repository. */
export type Area = {
  /** Files that are mutated as a whole. */
  sources: string[]
  /** Also mutates every function that returns a guard's refusal, in whichever file. */
  withGuards?: true
  /** These run thousands of times in one process, so they need to be pure: no hooks, servers or shared state. */
  tests: string[]
}

const runbooks = (...patterns: string[]): string[] => patterns.map((pattern) => `packages/runbooks/src/${pattern}.ts`)
const server = (...patterns: string[]): string[] => patterns.map((pattern) => `apps/bff/src/${pattern}.ts`)
const withOwnTests = (sources: string[]): Area => ({
  sources,
  tests: sources.map((pattern) => pattern.replace(/\.ts$/, '.test.ts')),
})

const tables = runbooks('**/checks.test', 'declarations.test', 'cluster/*.test', 'guest/{guards,power/*}.test')

export const areas: Readonly<Record<string, Area>> = {
  effects: { sources: runbooks('effects/*'), tests: [...tables, ...runbooks('effects/*.test')] },
  guards: {
    sources: runbooks('guest/shared/identity'),
    withGuards: true,
    tests: [...tables, ...runbooks('guest/shared/identity.test')],
  },
  isolation: {
    sources: [...runbooks('restore-test/{copy,steps}'), ...server('changes/restore-tests/allowed-calls')],
    tests: [...runbooks('restore-test/*.test'), ...server('changes/restore-tests/allowed-calls.test')],
  },
  retention: {
    sources: runbooks(
      'backup-file/prune',
      'guest/snapshot/rotate',
      'guest-update/{clean-up,save-steps}',
      'revert/retention',
      'save-point/{naming,remove}',
    ),
    tests: runbooks('{backup-file,guest/snapshot,guest-update,revert,save-point}/*.test', 'declarations.test'),
  },
  rollback: {
    sources: runbooks('guest-update/{recovery-steps,check-steps,health}'),
    tests: runbooks('guest-update/*.test'),
  },
  access: withOwnTests(
    server(
      'users/access/visibility',
      'changes/runs/{actor,decisions,schedule/obstacles}',
      'changes/runs/plan/{override,missing-permissions,start-conditions}',
      'changes/schedules/{access,permissions}',
      'http/plugins/{origin-guard,own-names,token-scope}',
    ),
  ),
  failover: withOwnTests(['packages/pve-client/src/{failover,breaker}.ts', ...server('changes/runs/execute/send')]),
}
