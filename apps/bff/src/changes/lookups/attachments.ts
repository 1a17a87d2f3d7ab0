import type { AttachmentOptions, AttachmentOptionsRequest } from '@steward/contracts'
import { readAttachmentOptions, type ExternalClient } from '@steward/runbooks'
import { AppError } from '../../runtime/app-error.ts'
import type { Clock } from '../../runtime/clock.ts'
import type { Actor } from '../../users/access/actor.ts'
import type { SshAccessService } from '../../channel/service.ts'
import { throwReadError } from '../runs/execute/errors.ts'
import { wayOf } from '../runs/plan/plan-reader.ts'
import { createPveReader } from '../runs/reader/pve-reader.ts'
import { createReadCache } from '../runs/reader/read-cache.ts'
import { shellReads } from '../runs/reader/shell-reads.ts'

export type AttachmentLookupDeps = { clock: Clock; webClient: ExternalClient; channel: SshAccessService }

export async function findAttachmentOptions(
  actor: Actor,
  vmid: string,
  request: AttachmentOptionsRequest,
  { clock, webClient, channel }: AttachmentLookupDeps,
): Promise<AttachmentOptions> {
  const shell = shellReads({ channel, cluster: actor.cluster.record.id, user: actor.user, actor })
  const pve = createPveReader({ ...wayOf(actor), clock, shell, outside: webClient, cache: createReadCache(clock) })
  const guest = await pve.guest.find(Number(vmid)).catch(throwReadError)
  if (!guest) throw new AppError('not-found', `There is no guest ${vmid} that you may see.`)
  return readAttachmentOptions(request, guest, pve).catch(throwReadError)
}
