import type {
  ApplicationGuest,
  ApplicationRow,
  ApplicationUpdateResult,
  GuestRow,
  LeftAloneReason,
} from '@steward/contracts'
import { normalizeWebPageUrl } from '@steward/pve-format'
import {
  applicationStateOf,
  applicationUpdateOf,
  holdsBack,
  lastInstalling,
  leftAloneMessage,
  missingAgentReason,
  newerImagesOf,
  servicesOf,
  unsupportedReason,
  whyLeftAlone,
  type ComposeProject,
  type ListedProject,
} from '@steward/runbooks'
import type { ApplicationHost, StoredReport } from '../../data/store/tables/guest-updates.ts'
import type { Viewer } from '../../users/access/actor.ts'
import type { UpdateRecords } from '../guests/records.ts'
import { mayConfigure, maySeePackages, reportsOf, toResult } from '../guests/rows.ts'

const configOf = ({ id }: GuestRow, viewer: Viewer) =>
  viewer.clusterView.poller.gathered().inputs.guestConfigs.read.get(id)?.value.values

/** null for a guest in which the script never runs. */
export function toApplicationGuest(guest: GuestRow, viewer: Viewer, records: UpdateRecords): ApplicationGuest | null {
  const { vmid, kind } = guest
  const config = configOf(guest, viewer)
  const host = records.host(viewer.cluster, vmid)
  if (config && !host && unsupportedReason(kind, config)) return null
  return {
    vmid,
    isEnabled: host !== null,
    mayConfigure: mayConfigure(viewer, guest),
    hidesDetails: !maySeePackages(viewer, vmid),
    obstacle: (config && missingAgentReason(kind, config)) ?? host?.obstacle ?? null,
    listedAt: host?.listing?.listedAt ?? null,
    checkedAt: host?.listing?.checkedAt ?? null,
  }
}

export const toApplicationResult = (stored: StoredReport, records: UpdateRecords): ApplicationUpdateResult => ({
  ...toResult(stored, records),
  label: stored.report.label,
  isKept: stored.report.application?.isKept === true,
})

const leftAloneRow = (vmid: number, name: string, reason: LeftAloneReason, tool: string | null): ApplicationRow => ({
  vmid,
  name,
  kind: 'compose',
  state: 'unknown',
  fault: null,
  version: null,
  tag: null,
  webPage: null,
  proposedPages: [],
  update: 'left-alone',
  newerTags: [],
  leftAlone: reason,
  reason: leftAloneMessage(reason, tool),
  isHeldBack: false,
  coverage: null,
  onFailure: null,
  last: null,
})

const tlsPorts = [443, 8443, 9443]

export function proposedPagesOf(
  { pages, containers }: Pick<ComposeProject, 'pages' | 'containers'>,
  address?: string,
): string[] {
  const host = address?.includes(':') ? `[${address}]` : address
  const ports = containers
    .flatMap((it) => it.ports)
    .filter(({ isWeb, isLoopback }) => isWeb && !isLoopback)
    .toSorted((a, b) => Number(a.status === null) - Number(b.status === null))
  const direct = host ? ports.map(({ port }) => `${tlsPorts.includes(port) ? 'https' : 'http'}://${host}:${port}/`) : []
  return [...new Set([...pages, ...direct].flatMap((url) => normalizeWebPageUrl(url) ?? []))].slice(0, 8)
}

type Context = { guest: GuestRow; host: ApplicationHost; isVisible: boolean }

/** The start time of a guest is computed from its uptime, and so is a little uncertain. */
const startSlackSec = 10

function seenOf(project: Pick<ComposeProject, 'name' | 'containers'>, { guest, host, isVisible }: Context) {
  const services = servicesOf(project)
  const isCurrent =
    guest.state === 'running' &&
    !host.obstacle &&
    (host.listing?.listedAt ?? 0) + startSlackSec >= (guest.startedAt ?? 0)
  const main = isVisible ? services[0] : undefined
  return {
    ...(isCurrent
      ? applicationStateOf(services)
      : { state: guest.state === 'stopped' ? ('stopped' as const) : ('unknown' as const), fault: null }),
    version: main?.version ?? null,
    tag: main?.tag ?? null,
  }
}

function projectRow(
  project: ListedProject,
  context: Context,
  { reports, records }: { reports: StoredReport[]; records: UpdateRecords },
): ApplicationRow {
  const { guest, host, isVisible } = context
  const { name } = project
  const leftAlone = whyLeftAlone(project, host.listing?.hasCompose ?? false)
  const choice = host.choices.find((candidate) => candidate.name === name)
  // An update that had nothing to install must not hide what the one before has left behind.
  const installing = lastInstalling(
    reports.map(({ report }) => report),
    name,
  )
  const last = reports.find((stored) => records.isRunning(stored) || stored.report === installing) ?? reports[0]
  const newer = servicesOf(project).filter(({ update }) => update === 'available')
  const updatable = {
    // What was current yesterday says nothing about a guest that cannot be read today.
    ...(host.obstacle ? { update: 'not-checked' as const, reason: host.obstacle } : applicationUpdateOf(project)),
    leftAlone: null,
    newerTags: isVisible ? [...new Set(newer.flatMap(({ tag }) => tag ?? []))] : [],
    isHeldBack: !(last && records.isRunning(last)) && holdsBack(installing, newerImagesOf(project)),
    coverage: isVisible ? project.coverage : null,
  }
  return {
    ...leftAloneRow(guest.vmid, name, leftAlone ?? 'stopped', project.tool),
    ...(leftAlone === null && updatable),
    ...seenOf(project, context),
    webPage: choice?.webPage ?? null,
    proposedPages: isVisible ? proposedPagesOf(project, guest.addresses[0]?.text) : [],
    onFailure: choice?.onFailure ?? null,
    last: last ? toApplicationResult(last, records) : null,
  }
}

export function toApplicationRows(guest: GuestRow, viewer: Viewer, records: UpdateRecords): ApplicationRow[] {
  const { vmid, kind, state, id } = guest
  if (kind === 'lxc' && 'entrypoint' in (configOf(guest, viewer) ?? {})) {
    const known = state === 'running' || state === 'stopped' ? state : 'unknown'
    return [{ ...leftAloneRow(vmid, guest.name ?? id, 'oci', null), kind: 'oci', state: known, webPage: guest.webPage }]
  }
  const host = records.host(viewer.cluster, vmid)
  if (!host?.listing) return []
  const context = { guest, host, isVisible: maySeePackages(viewer, vmid) }
  const reports = records.reports(viewer.cluster, vmid)
  return [
    ...host.listing.projects.map((project) =>
      projectRow(project, context, { reports: reportsOf(reports, project.name), records }),
    ),
    ...host.listing.containers.map((container): ApplicationRow => ({
      ...leftAloneRow(vmid, container.name, container.tool === null ? 'not-compose' : 'other-tool', container.tool),
      ...seenOf({ name: container.name, containers: [container] }, context),
      kind: 'container',
    })),
  ].toSorted((a, b) => (a.name < b.name ? -1 : 1))
}
