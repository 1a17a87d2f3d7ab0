import { normalizeWebPageUrl } from '@steward/pve-format'
import type { RunRecord } from '@steward/runbooks'
import * as z from 'zod'
import type { Cluster } from '../../clusters/cluster.ts'
import { configRound } from '../../pve/readers/rounds/config-round.ts'
import { hasPrivilegeAt } from '../../pve/permissions/visibility.ts'

const Input = z.object({ vmid: z.number(), url: z.string().nullable() })

/** Marks a guest's web page link as confirmed, once the run that wrote it to the guest's notes has succeeded. */
export async function confirmWebPage(run: RunRecord, cluster: Cluster): Promise<void> {
  if (run.state !== 'succeeded') return
  const { vmid, url } = Input.parse(run.input)
  const id = String(vmid)
  const permissions = cluster.userAccess.get(run.user)?.permissions ?? {}
  // If the notes had the link already, nothing was sent, and PVE has not checked the permission.
  if (!hasPrivilegeAt(permissions, `/vms/${id}`, 'VM.Config.Options')) return
  const poller = cluster.clusterView(run.user)?.poller
  // The configuration comes first: it may show that the guest has replaced another one with its VMID.
  await poller?.readNow([{ round: configRound.id, target: id, withinMs: 0 }])
  if (poller) cluster.identities.unconfirmed(poller)
  const link = url === null ? null : normalizeWebPageUrl(url)
  const host = URL.parse(link ?? '')?.hostname.replace(/^\[(.*)\]$/, '$1')
  // Approved for good, so that the page is reported as down if the guest ever loses this address.
  const isOwnAddress = cluster.guest(id)?.addresses.some(({ text }) => text === host)
  const isAdmin = hasPrivilegeAt(permissions, '/', 'Sys.Modify')
  await cluster.webPages.confirm(id, link, !isAdmin ? 'user' : isOwnAddress ? 'approved' : 'admin')
  cluster.showChange()
}
