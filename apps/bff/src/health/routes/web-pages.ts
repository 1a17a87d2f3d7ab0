import type { SettingsAuditor } from '../../data/store/tables/settings-auditor.ts'
import { AppError } from '../../runtime/app-error.ts'
import type { RequestAuth } from '../../http/routes/auth.ts'
import type { Handlers } from '../../http/routes/register-handlers.ts'

type Deps = { requestAuth: RequestAuth; auditSettings: SettingsAuditor }

export const webPageHandlers = ({ requestAuth, auditSettings }: Deps): Pick<Handlers, 'approveWebPage'> => ({
  async approveWebPage({ params, body: { url } }, { request }) {
    const actor = requestAuth.requireSettings(request, params.cluster)
    const { cluster, clusterView } = requestAuth.clusterView(request, params.cluster)
    const vmid = String(params.vmid)
    // The approval is for the link that the administrator saw, not for one that has replaced it since.
    if (!clusterView.view.rows('guests').some(({ id, webPage }) => id === vmid && webPage === url))
      throw new AppError('not-found', 'This guest has no such confirmed web page. Reload it.')
    await cluster.webPages.confirm(vmid, url, 'approved')
    await auditSettings('web-page-approved', actor, `${vmid} ${url}`, { cluster: params.cluster })
    await cluster.checkWebPage(vmid)
    return { ok: true }
  },
})
