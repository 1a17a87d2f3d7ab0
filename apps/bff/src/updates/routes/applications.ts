import type { Runs } from '../../wiring/run-services.ts'
import { signedInActor, viewerOf, type RequestAuth } from '../../http/routes/auth.ts'
import type { Handlers } from '../../http/routes/register-handlers.ts'

type Names =
  | 'listApplications'
  | 'readApplication'
  | 'refreshApplications'
  | 'enableApplications'
  | 'saveApplicationSettings'
type Deps = { requestAuth: RequestAuth; runs: Runs }

export const applicationHandlers = ({ requestAuth, runs: { applications } }: Deps): Pick<Handlers, Names> => ({
  listApplications: async ({ params, query }, { request }) =>
    applications.list(await viewerOf(requestAuth, request, params.cluster), query.vmid),
  readApplication: async ({ params }, { request }) =>
    applications.read(await viewerOf(requestAuth, request, params.cluster), Number(params.vmid), params.name),
  async refreshApplications({ params }, { request }) {
    await applications.refresh(signedInActor(requestAuth, request, params.cluster), Number(params.vmid))
    return { ok: true }
  },
  async enableApplications({ params, body }, { request }) {
    await applications.enable(signedInActor(requestAuth, request, params.cluster), Number(params.vmid), body.isEnabled)
    return { ok: true }
  },
  async saveApplicationSettings({ params: { cluster, vmid, name }, body }, { request }) {
    await applications.saveSettings(signedInActor(requestAuth, request, cluster), { vmid: Number(vmid), name }, body)
    return { ok: true }
  },
})
