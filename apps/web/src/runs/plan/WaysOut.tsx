import { textPropertiesOf, type RunPlan, uncheckedRequest } from '@steward/contracts'
import { type LinkOptions, useRouter } from '@tanstack/react-router'
import { useSession } from '../../api/index.ts'
import { useClusterId } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { paths, substitutePreviousPage } from '../../routes/index.ts'
import { Button, ButtonLink } from '../../ui/index.ts'
import { confirmRun } from '../run-host-state.ts'
import { toPlanSearch } from '../run-request.ts'
import { translateRunMessage } from '../run-strings.ts'
import { mainRequestOf, rememberBlocked } from './blocked-change.ts'
import type { WayOut } from './common-ways-out.ts'

/** Where a plan is shown. */
export type PlanPlace = {
  plan?: RunPlan
  isPage?: boolean
  /** In a batch: the first guest that the check is about. */
  vmid?: string | undefined
  /** Returns to the plan's fields; null if they are beside it. */
  onEdit?: (() => void) | null | undefined
  /** The user has chosen another plan. */
  onLeave?: (() => void) | undefined
}

const pages: Record<Extract<WayOut, { kind: 'page' }>['page'], (cluster: string, id: string) => LinkOptions> = {
  guest: (cluster, id) => paths.guest(cluster, id),
  'guest-diagnose': (cluster, id) => ({ ...paths.diagnose(cluster, id), search: { symptom: 'stuck' } }),
  'guest-hardware': (cluster, id) => paths.guest(cluster, id, 'hardware'),
  'guest-snapshots': (cluster, id) => paths.guest(cluster, id, 'snapshots'),
  'guest-backups': (cluster, id) => paths.guest(cluster, id, 'backups'),
  'guest-updates': (cluster, id) => paths.guest(cluster, id, 'updates'),
  node: (cluster, id) => paths.node(cluster, id),
  'node-disks': (cluster, id) => paths.node(cluster, id, 'disks'),
  'node-network': (cluster, id) => paths.node(cluster, id, 'network'),
  'node-system': (cluster, id) => paths.node(cluster, id, 'system'),
  'node-updates': (cluster, id) => paths.node(cluster, id, 'updates'),
  'node-shell': paths.shell,
  storage(cluster, id) {
    const [node = '', storage = ''] = id.split('/')
    return paths.storage(cluster, node, storage)
  },
  guests: paths.guests,
  nodes: paths.nodes,
  storages: paths.storages,
  quorum: (cluster) => paths.cluster(cluster, 'quorum'),
  ha: (cluster) => paths.cluster(cluster, 'ha'),
  users: (cluster) => paths.cluster(cluster, 'users'),
  pools: (cluster) => paths.cluster(cluster, 'pools'),
  firewall: (cluster) => paths.cluster(cluster, 'firewall'),
  backups: (cluster) => paths.backups(cluster),
  schedules: paths.schedules,
  tasks: paths.activity,
  problems: paths.findings,
  connection: paths.clusterSetting,
  'add-connection': paths.addCluster,
  'ssh-access': paths.nodeShell,
  'ssh-container-updates': paths.containerUpdateAccess,
  'ssh-container-tests': paths.containerTestAccess,
  'ssh-container-applications': paths.containerApplicationAccess,
}

/** The form of a request, with those of its values that an address can carry. */
function formLinkOf(cluster: string, request: { runbook: string; input: unknown }): LinkOptions {
  const { runbook, input } = uncheckedRequest(request)
  const { vmid, ...given } = textPropertiesOf(input)
  return paths.askRun(cluster, { runbook, ...(vmid !== undefined && { vmid }), given })
}

/** What the user can do about a check: one button for each way, or the reason why there is none. */
export function WaysOut({ ways, place }: { ways: readonly WayOut[]; place: PlanPlace }) {
  // All fields are in the same form.
  const distinct = new Map(ways.map((way) => [way.label.key, way]))
  return (
    <span className="flex flex-wrap items-center gap-2 pt-2 empty:hidden">
      {[...distinct].map(([key, way]) => (
        <Way key={key} way={way} place={place} />
      ))}
    </span>
  )
}

function Way({ way, place: { plan, isPage, vmid, onEdit, onLeave } }: { way: WayOut; place: PlanPlace }) {
  const cluster = useClusterId()
  const router = useRouter()
  const t = useT()
  const isRoot = useSession()?.session?.user === 'root@pam'
  const label = translateRunMessage(t, way.label)
  const isSsh = way.kind === 'page' && way.page.startsWith('ssh-')
  const remember = () => {
    if (!plan) return
    if ('runbook' in way && way.kind !== 'steps') rememberBlocked(cluster, plan, way.runbook)
    if (isSsh) {
      const { href } = router.buildLocation(paths.planRun(cluster, toPlanSearch(uncheckedRequest(plan))))
      substitutePreviousPage({ href, title: translateRunMessage(t, plan.title) })
    }
  }
  if (isSsh && !isRoot) return <span className="text-sm text-ink-2">{t('run:sshRootOnly')}</span>
  const link = (to: LinkOptions) => (
    <ButtonLink {...to} onClick={remember}>
      {label}
    </ButtonLink>
  )
  if (way.kind === 'none') return <span className="text-sm text-ink-2">{label}</span>
  if (way.kind === 'page') return link(pages[way.page](cluster, way.id ?? ''))
  if (way.kind === 'field') {
    if (onEdit === null) return null
    if (!onEdit && plan && way.hasForm) return link(formLinkOf(cluster, mainRequestOf(plan, vmid)))
    return <Button onClick={onEdit ?? onLeave ?? (() => router.history.back())}>{label}</Button>
  }
  if (way.kind === 'form') return link(formLinkOf(cluster, way))
  const request = uncheckedRequest({ runbook: way.runbook, input: way.input })
  if (isPage || way.kind === 'plan') return link(paths.planRun(cluster, toPlanSearch(request)))
  const choose = () => {
    onLeave?.()
    confirmRun(cluster, request, label)
  }
  return (
    <Button wrap onClick={choose}>
      {label}
    </Button>
  )
}
