import type { FastifyRequest } from 'fastify'
import type { PushKeys } from '../../outbound/notifications/push.ts'
import type { PveMessages } from '../../outbound/notifications/pve-messages.ts'
import type { TargetService } from '../../outbound/notifications/targets.ts'
import type { OwnAddresses } from '../../outbound/own-address.ts'
import type { BaseUrlOf } from '../plugins/base-path.ts'
import type { RequestAuth } from './auth.ts'
import type { Handlers } from './register-handlers.ts'
import { requireAdminOfAllGuests } from './wide-access.ts'

type Names =
  | 'listTargets'
  | 'saveTarget'
  | 'removeTarget'
  | 'testTarget'
  | 'listNotifications'
  | 'listProblemFates'
  | 'tellNow'
  | 'listPveSources'
  | 'readPushKey'
  | 'readOwnAddress'
type Deps = {
  requestAuth: RequestAuth
  targets: TargetService
  pushKeys: PushKeys
  pveMessages: PveMessages
  ownAddress: BaseUrlOf
  ownAddresses: OwnAddresses
}

export function notificationHandlers({
  requestAuth,
  targets,
  pushKeys,
  pveMessages,
  ownAddress,
  ownAddresses,
}: Deps): Pick<Handlers, Names> {
  const admin = (request: FastifyRequest) => requireAdminOfAllGuests(requestAuth, request)
  return {
    listTargets(_args, { request }) {
      admin(request)
      return targets.list()
    },
    saveTarget: ({ params, body }, { request }) =>
      targets.save({ id: params.target, typed: body, origin: ownAddress(request) }, admin(request)),
    async removeTarget({ params }, { request }) {
      await targets.remove(params.target, admin(request))
      return { ok: true }
    },
    testTarget: ({ params, body }, { request }) =>
      targets.test({ id: params.target, typed: body, origin: ownAddress(request) }, admin(request)),
    listNotifications(_args, { request }) {
      admin(request)
      return targets.notifications()
    },
    listProblemFates(_args, { request }) {
      admin(request)
      return targets.deliveries()
    },
    async tellNow({ params }, { request }) {
      await targets.tellNow(params.cluster, admin(request))
      return { ok: true }
    },
    async readPushKey(_args, { request }) {
      admin(request)
      return { publicKey: await pushKeys.publicKey() }
    },
    readOwnAddress(_args, { request }) {
      requestAuth.require(request)
      return { address: ownAddresses.forOthers(ownAddress(request)) }
    },
    listPveSources: (_args, { request }) =>
      pveMessages.list(requestAuth.settled(request).map(({ record }) => record.id)),
  }
}
