import type { VersionKind, RunbookId } from '@steward/contracts'
import type { planSearch } from './search.ts'
import type { ScheduleSearch } from './search.ts'
import type { BackupTab, ClusterTab, GuestTab, NodeTab, StorageTab } from './tabs.ts'

type PlanSearch = ReturnType<typeof planSearch>
type AskSearch = {
  runbook: RunbookId
  vmid?: string
  from?: string
  given?: Readonly<Record<string, string>>
  /** Skips the form if its defaults are valid. */
  step?: 'plan'
}

/** The summary has the object's own address. */
const segmentOf = (tab: string | undefined): string | undefined => (tab === 'summary' ? undefined : tab)

/** Every address of the app. `<Link {...paths.guest(cluster, '106')}>` is checked where it is used. */
export const paths = {
  overview: (cluster: string) => ({ to: '/c/$cluster', params: { cluster } }) as const,
  clusters: () => ({ to: '/clusters' }) as const,
  ownGuests: (cluster: string) => ({ to: '/c/$cluster/mine', params: { cluster } }) as const,
  guests: (cluster: string) => ({ to: '/c/$cluster/guests', params: { cluster } }) as const,
  guest: (cluster: string, vmid: string, tab?: GuestTab) =>
    ({ to: '/c/$cluster/guests/$vmid/{-$tab}', params: { cluster, vmid, tab: segmentOf(tab) } }) as const,
  /** The guest's Summary, with the details of one application open. */
  application: (cluster: string, vmid: string, application: string) =>
    ({
      to: '/c/$cluster/guests/$vmid/{-$tab}',
      params: { cluster, vmid, tab: undefined },
      search: { application },
    }) as const,
  diagnose: (cluster: string, vmid: string) =>
    ({ to: '/c/$cluster/guests/$vmid/diagnose', params: { cluster, vmid } }) as const,
  attach: (cluster: string, vmid: string) =>
    ({ to: '/c/$cluster/guests/$vmid/attach', params: { cluster, vmid } }) as const,
  console: (cluster: string, vmid: string) =>
    ({ to: '/c/$cluster/guests/$vmid/console', params: { cluster, vmid } }) as const,
  shell: (cluster: string, node: string) =>
    ({ to: '/c/$cluster/nodes/$node/shell', params: { cluster, node } }) as const,
  nodeRecovery: (cluster: string, node: string) =>
    ({ to: '/c/$cluster/nodes/$node/recovery', params: { cluster, node } }) as const,
  nodeRebuild: (cluster: string, node: string) =>
    ({ to: '/c/$cluster/nodes/$node/rebuild', params: { cluster, node } }) as const,
  nodes: (cluster: string) => ({ to: '/c/$cluster/nodes', params: { cluster } }) as const,
  node: (cluster: string, node: string, tab?: NodeTab) =>
    ({ to: '/c/$cluster/nodes/$node/{-$tab}', params: { cluster, node, tab: segmentOf(tab) } }) as const,
  nodeLog: (cluster: string, node: string, search: { unit?: string; q?: string; at?: string }) =>
    ({ to: '/c/$cluster/nodes/$node/{-$tab}', params: { cluster, node, tab: 'log' }, search }) as const,
  updates: (cluster: string, tab?: 'packages' | 'repositories' | 'history') =>
    ({ to: '/c/$cluster/updates/{-$tab}', params: { cluster, tab } }) as const,
  storages: (cluster: string) => ({ to: '/c/$cluster/storage', params: { cluster } }) as const,
  storage: (cluster: string, node: string, storage: string, tab?: StorageTab) =>
    ({
      to: '/c/$cluster/storage/$node/$storage/{-$tab}',
      params: { cluster, node, storage, tab: segmentOf(tab) },
    }) as const,
  cluster: (cluster: string, tab?: ClusterTab) =>
    ({ to: '/c/$cluster/cluster/{-$tab}', params: { cluster, tab } }) as const,
  backups: (cluster: string, tab?: Exclude<BackupTab, 'jobs'>) =>
    ({ to: '/c/$cluster/backups/{-$tab}', params: { cluster, tab } }) as const,
  schedules: (cluster: string) => ({ to: '/c/$cluster/schedules', params: { cluster } }) as const,
  scheduleForm: (cluster: string, search: ScheduleSearch = {}) =>
    ({ to: '/c/$cluster/schedules/edit', params: { cluster }, search }) as const,
  firstBackup: (cluster: string) => ({ to: '/c/$cluster/backups/setup', params: { cluster } }) as const,
  backupFiles: (cluster: string, search: { node?: string; volume?: string; path?: string }) =>
    ({ to: '/c/$cluster/backup-files', params: { cluster }, search }) as const,
  history: (cluster: string) => ({ to: '/c/$cluster/history', params: { cluster } }) as const,
  /** The settings history. `id`: VMID, node or storage. */
  allVersions: (cluster: string) => ({ to: '/c/$cluster/versions', params: { cluster } }) as const,
  versions: (cluster: string, of: VersionKind | 'node', id: string, part?: 'network' | 'packages') =>
    ({ to: '/c/$cluster/versions/$of', params: { cluster, of }, search: { id, ...(part && { part }) } }) as const,
  activity: (cluster: string) => ({ to: '/c/$cluster/activity', params: { cluster } }) as const,
  task: (cluster: string, upid: string) => ({ to: '/c/$cluster/activity/$upid', params: { cluster, upid } }) as const,
  findings: (cluster: string) => ({ to: '/c/$cluster/findings', params: { cluster } }) as const,
  finding: (cluster: string, id: string) =>
    ({ to: '/c/$cluster/findings', params: { cluster }, search: { id } }) as const,
  runs: (cluster: string) => ({ to: '/c/$cluster/runs', params: { cluster } }) as const,
  freeze: (cluster: string) => ({ to: '/c/$cluster/runs', params: { cluster }, search: { do: 'freeze' } }) as const,
  run: (cluster: string, id: number) =>
    ({ to: '/c/$cluster/runs/$run', params: { cluster, run: String(id) } }) as const,
  planRun: (cluster: string, search: PlanSearch) =>
    ({ to: '/c/$cluster/runs/new', params: { cluster }, search }) as const,
  /** The form of a runbook, before its plan. */
  askRun: (cluster: string, { given, ...search }: AskSearch) =>
    ({
      to: '/c/$cluster/runs/ask',
      params: { cluster },
      search: { ...search, ...(given && { given: JSON.stringify(given) }) },
    }) as const,
  templates: (cluster: string) => ({ to: '/c/$cluster/guests/templates', params: { cluster } }) as const,
  rules: (cluster: string) => ({ to: '/c/$cluster/rules', params: { cluster } }) as const,
  permissions: (cluster: string) => ({ to: '/c/$cluster/permissions', params: { cluster } }) as const,
  signIn: (search: { cluster?: string; from?: string } = {}) => ({ to: '/sign-in', search }) as const,
  /** Needs no sign-in: the former accounts are gone. */
  reconnect: (cluster: string) => ({ to: '/c/$cluster/reinstalled', params: { cluster } }) as const,
  setup: () => ({ to: '/setup' }) as const,
  /** Needs no sign-in: a new phone opens it first. */
  certificate: () => ({ to: '/certificate' }) as const,
  settings: () => ({ to: '/settings' }) as const,
  clusterSettings: () => ({ to: '/settings/clusters' }) as const,
  addCluster: () => ({ to: '/settings/clusters/add' }) as const,
  clusterSetting: (cluster: string) => ({ to: '/settings/clusters/$cluster', params: { cluster } }) as const,
  fixConnection: (cluster: string, what: 'repin' | 'reading') =>
    ({ to: '/settings/clusters/$cluster', params: { cluster }, search: { do: what } }) as const,
  nodeShell: (cluster: string) => ({ to: '/settings/clusters/$cluster/shell', params: { cluster } }) as const,
  containerUpdateAccess: (cluster: string) =>
    ({ to: '/settings/clusters/$cluster/shell', params: { cluster }, search: { needs: 'updates' } }) as const,
  containerApplicationAccess: (cluster: string) =>
    ({ to: '/settings/clusters/$cluster/shell', params: { cluster }, search: { needs: 'applications' } }) as const,
  containerTestAccess: (cluster: string) =>
    ({ to: '/settings/clusters/$cluster/shell', params: { cluster }, search: { needs: 'tests' } }) as const,
  /** The same page as `nodeShell`, at an address that a problem's repair can name. */
  sshAccess: (cluster: string) => ({ to: '/c/$cluster/ssh-access', params: { cluster } }) as const,
  finishUpdate: (cluster: string) => ({ to: '/c/$cluster/finish-update', params: { cluster } }) as const,
  welcome: (cluster: string) => ({ to: '/c/$cluster/welcome', params: { cluster } }) as const,
  boards: () => ({ to: '/settings/boards' }) as const,
  /** Pass `new` to create a board. */
  board: (board: string) => ({ to: '/settings/boards/$board', params: { board } }) as const,
  notifications: () => ({ to: '/settings/notifications' }) as const,
  /** Pass `new` to create a target. */
  notificationTarget: (target: string) => ({ to: '/settings/notifications/$target', params: { target } }) as const,
  ownBackup: () => ({ to: '/settings/backup' }) as const,
  audit: () => ({ to: '/settings/audit' }) as const,
  about: () => ({ to: '/about' }) as const,
  apiReference: () => ({ to: '/about/api' }) as const,
}
