import { sshScriptPath, type ChannelReply } from '@steward/contracts'
import { disableGuestUpdatesCommand, enableGuestUpdatesCommand } from './container-switches.ts'
import { buildInstallCommand, installScript } from './install.ts'
import type { SshSetupService } from './setup/service.ts'
import type { SshAccessStatus, SshAccessService } from './service.ts'
import { AppError } from '../runtime/app-error.ts'
import type { OwnAddresses } from '../outbound/own-address.ts'
import type { BaseUrlOf } from '../http/plugins/base-path.ts'
import type { RequestAuth } from '../http/routes/auth.ts'
import type { Handlers } from '../http/routes/register-handlers.ts'
import type { FastifyInstance, FastifyRequest } from 'fastify'

type Names =
  | 'readChannel'
  | 'setUpChannel'
  | 'confirmHostKey'
  | 'proveChannel'
  | 'removeChannel'
  | 'planSshSetup'
  | 'openSshSetup'
  | 'finishSshSetup'

export function channelHandlers({
  requestAuth,
  channel,
  sshSetup,
  ownAddress,
  ownAddresses,
}: {
  requestAuth: RequestAuth
  channel: SshAccessService
  sshSetup: SshSetupService
  ownAddress: BaseUrlOf
  ownAddresses: OwnAddresses
}): Pick<Handlers, Names> {
  /** Requires a signed-in user who may change the cluster's settings. The setup code is not enough here. */
  const admin = (request: FastifyRequest, id: string) => {
    const { cluster } = requestAuth.ticket(request, id)
    return { cluster, actor: requestAuth.requireSettings(request, id) }
  }
  const starter = (request: FastifyRequest, id: string) => ({
    ...admin(request, id).actor,
    // A session can have another user in each cluster, and this cluster's counts.
    ...requestAuth.ticket(request, id),
    session: requestAuth.require(request).idHash,
  })
  async function reply(request: FastifyRequest, result: Promise<SshAccessStatus>): Promise<ChannelReply> {
    const read = await result
    const address = ownAddresses.forOthers(ownAddress(request))
    const guestUpdates = { enable: enableGuestUpdatesCommand, disable: disableGuestUpdatesCommand }
    return {
      ...read,
      guestUpdates,
      installLine: address === null ? null : buildInstallCommand(read.publicKey, address),
    }
  }
  return {
    planSshSetup: ({ params, body }, { request }) =>
      sshSetup.plan(admin(request, params.cluster).cluster, body, ownAddresses.forOthers(ownAddress(request))),
    openSshSetup: ({ params, body }, { request }) => sshSetup.open(starter(request, params.cluster), body),
    finishSshSetup: ({ params, body }, { request }) => sshSetup.finish(starter(request, params.cluster), body.console),
    readChannel: ({ params }, { request }) => reply(request, channel.read(admin(request, params.cluster).cluster)),
    setUpChannel({ params, body }, { request }) {
      const { cluster, actor } = admin(request, params.cluster)
      return reply(request, channel.setUp(cluster, params.node, body, actor))
    },
    confirmHostKey({ params, body }, { request }) {
      const { cluster, actor } = admin(request, params.cluster)
      return reply(request, channel.confirm(cluster, params.node, body.fingerprint, actor))
    },
    proveChannel({ params }, { request }) {
      const { cluster, actor } = admin(request, params.cluster)
      return reply(request, channel.prove(cluster, params.node, actor))
    },
    removeChannel({ params }, { request }) {
      const { cluster, actor } = admin(request, params.cluster)
      return reply(request, channel.remove(cluster, params.node, actor))
    },
  }
}

/**
 * Serves the installation script. Nodes download it without a sign-in: it holds only the dispatcher and the public key.
 */
export function installSshScriptRoute(app: FastifyInstance, channel: SshAccessService) {
  app.get(sshScriptPath, async (_request, reply) => {
    const publicKey = await channel.publicKey()
    if (publicKey === null) throw new AppError('not-found', 'Open the page for SSH access in Steward first.')
    return reply.type('text/plain; charset=utf-8').send(installScript(publicKey))
  })
}
