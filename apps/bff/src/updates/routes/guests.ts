import type { Runs } from '../../wiring/run-services.ts'
import { signedInActor, viewerOf, type RequestAuth } from '../../http/routes/auth.ts'
import type { Handlers } from '../../http/routes/register-handlers.ts'

type Names = 'listGuestUpdates' | 'readGuestUpdates' | 'saveGuestUpdateSettings'
type Deps = { requestAuth: RequestAuth; runs: Runs }

export const guestUpdateHandlers = ({ requestAuth, runs: { guestUpdates } }: Deps): Pick<Handlers, Names> => ({
  listGuestUpdates: async ({ params }, { request }) =>
    guestUpdates.list(await viewerOf(requestAuth, request, params.cluster)),
  readGuestUpdates: async ({ params }, { request }) =>
    guestUpdates.read(await viewerOf(requestAuth, request, params.cluster), Number(params.vmid)),
  async saveGuestUpdateSettings({ params, body }, { request }) {
    await guestUpdates.saveSettings(signedInActor(requestAuth, request, params.cluster), body.guests)
    return { ok: true }
  },
})
