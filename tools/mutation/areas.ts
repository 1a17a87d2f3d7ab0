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
const verdicts = (...patterns: string[]): string[] => patterns.map((pattern) => `packages/verdicts/src/${pattern}.ts`)
const server = (...patterns: string[]): string[] => patterns.map((pattern) => `apps/bff/src/${pattern}.ts`)
const withOwnTests = (sources: string[]): Area => ({
  sources,
  tests: sources.map((pattern) => pattern.replace(/\.ts$/, '.test.ts')),
})

const tables = runbooks('**/checks.test', 'declarations.test', 'cluster/*.test', 'guest/{guards,power/*}.test')

export const areas: Readonly<Record<string, Area>> = {
  effects: { sources: runbooks('effects/*'), tests: [...tables, ...runbooks('effects/*.test')] },
  guards: {
    sources: runbooks('shared/guest/identity'),
    withGuards: true,
    tests: [...tables, ...runbooks('shared/guest/identity.test')],
  },
  isolation: {
    sources: [...runbooks('restore-test/{copy,steps}'), ...server('backups/restore-tests/allowed-calls')],
    tests: [...runbooks('restore-test/*.test'), ...server('backups/restore-tests/allowed-calls.test')],
  },
  retention: {
    sources: runbooks(
      'backup-file/prune',
      'guest/snapshot/rotate',
      'guest-update/{clean-up,save-steps}',
      'storage/config/retention',
      'shared/save-point-name',
      'save-point/remove',
    ),
    tests: runbooks(
      '{backup-file,guest/snapshot,guest-update,revert,save-point,storage/config}/*.test',
      'declarations.test',
    ),
  },
  rollback: {
    sources: runbooks('guest-update/{recovery-steps,check-steps,health}'),
    tests: runbooks('guest-update/*.test'),
  },
  access: withOwnTests(
    server(
      'pve/permissions/visibility',
      'users/access/{actor,account-monitor,revocation}',
      'http/routes/{audit,wide-access}',
      'changes/runs/{decisions,schedule/obstacles}',
      'changes/runs/plan/{override,missing-permissions,start-conditions}',
      'http/plugins/{origin-guard,own-names,token-scope}',
    ),
  ),
  schedules: {
    sources: server(
      'changes/schedules/{access,permissions,guest-actions}',
      'updates/{guests/schedule,node-schedule}',
      'backups/restore-tests/schedule',
    ),
    tests: server(
      'changes/schedules/{access,action-kinds,fired-guests,plan-checks}.test',
      'updates/node-schedule.test',
    ),
  },
  users: { sources: runbooks('access/*', 'access/{guard,model}/*'), tests: runbooks('access/**/*.test') },
  firewall: {
    sources: [
      ...runbooks('{firewall,shared/firewall}/*'),
      ...verdicts('firewall/{chains,evaluate,match,model,references}'),
    ],
    tests: [...runbooks('**/firewall/*.test'), ...verdicts('firewall/*.test')],
  },
  ha: { sources: [...runbooks('ha/*'), ...verdicts('fencing')], tests: runbooks('{ha,effects}/*.test') },
  disks: {
    sources: [...runbooks('disks/*'), ...verdicts('disks/*')],
    tests: [...runbooks('disks/*.test'), ...verdicts('disks/*.test')],
  },
  backups: {
    sources: [
      ...runbooks('{backup-file,backup-job,guest/backup}/*', 'effects/{backups,disks}'),
      ...verdicts('{backup,job,restore-test}'),
    ],
    tests: [
      ...runbooks('{backup-file,backup-job,guest/backup,effects}/*.test', 'declarations.test'),
      ...verdicts('*.test'),
    ],
  },
  passthrough: {
    sources: runbooks('hardware/pci-passthrough', 'shared/node/{passthrough-losses,pci-devices}'),
    tests: runbooks('hardware/*.test'),
  },
  rebuild: {
    sources: runbooks('rebuild/*', 'rebuild/{guests,network,settings,storages}/*'),
    tests: runbooks('rebuild/**/*.test'),
  },
  failover: withOwnTests(['packages/pve-client/src/{failover,breaker}.ts', ...server('changes/runs/execute/send')]),
}
