import type { AttachmentFacts, AttachmentSources } from '@steward/diagnostics'
import type { PveApi } from '@steward/pve-client'
import { parseProperty } from '@steward/pve-format'
import { attachmentQueriesOf, attachmentsOf, canLoseAttachments } from '@steward/verdicts/attachments'
import { tryCall, type NodeQuery } from './context.ts'

type Subject = Pick<AttachmentFacts, 'guest' | 'topology'>

async function readPending(api: PveApi, { kind, node, vmid }: Subject['guest']): Promise<AttachmentSources['pending']> {
  const rows = (await tryCall(api, `${kind}Pending`, { node, vmid })) ?? []
  return Object.fromEntries(
    rows.flatMap(({ key, pending }) =>
      pending !== undefined && /^(?:mp|dev|usb|hostpci|virtiofs)\d/.test(key) ? [[key, pending]] : [],
    ),
  )
}

async function readMappedIds(api: PveApi, node: string): Promise<ReadonlyMap<string, string>> {
  const lists = await Promise.all([tryCall(api, 'usbMappings', {}), tryCall(api, 'pciMappings', {})])
  return new Map(
    lists
      .flatMap((list) => list ?? [])
      .flatMap(({ id, map = [] }) => {
        const entry = map.map((line) => parseProperty(line).options).find((options) => options['node'] === node)
        return entry?.['id'] ? [[id, entry['id']] as const] : []
      }),
  )
}

/** The node's side of a running guest's shares, directories and devices. Its neighbours may have the same fault. */
export async function readAttachmentSources(
  api: PveApi,
  queryNode: NodeQuery | undefined,
  { guest, topology }: Subject,
): Promise<AttachmentSources> {
  const { node, vmid, config } = guest
  const all = attachmentsOf(config)
  const isPassed = (kind: string) => all.some((attachment) => attachment.kind === kind)
  const neighbours = topology.guests.filter((other) => other.node === node && other.vmid !== vmid)
  const [pending, report, usb, pci, mappedIds] = await Promise.all([
    readPending(api, guest),
    canLoseAttachments(config) ? queryNode?.(node, attachmentQueriesOf([guest, ...neighbours])) : undefined,
    isPassed('usb') ? tryCall(api, 'nodeUsb', { node }) : undefined,
    isPassed('pci') || all.some(({ source }) => source.startsWith('/dev/dri'))
      ? tryCall(api, 'nodePci', { node, 'pci-class-blacklist': '' })
      : undefined,
    all.some(({ line }) => line.includes('mapping=')) ? readMappedIds(api, node) : undefined,
  ])
  return { pending, node: report ?? undefined, usb, pci, mappedIds }
}
