import { Link, useNavigate } from '@tanstack/react-router'
import { invalidate, refreshSession, useSession } from '../../api/index.ts'
import { useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { PageHead } from '../../ui/index.ts'
import { AddConnection } from '../setup/index.ts'
import { NotAdmin } from './NotAdmin.tsx'
import { SettingsCrumbs } from './SettingsCrumbs.tsx'

export function AddClusterPage() {
  const t = useT()
  const navigate = useNavigate()
  const admin = useSession()?.session?.admin ?? false
  return (
    <>
      <SettingsCrumbs>
        <Link {...paths.clusterSettings()}>{t('settings:clusters')}</Link>
      </SettingsCrumbs>
      <PageHead title={t('setup:addTitle')} />
      {admin ? (
        <AddConnection
          before={0}
          finish={({ id, name }) => ({
            label: t('setup:doneOpen', { name }),
            lead: t('setup:doneLead', { name }),
            go: async () => {
              await refreshSession()
              await invalidate('listConnections')
              await navigate(paths.overview(id))
            },
          })}
        />
      ) : (
        <NotAdmin reason={t('settings:notAdmin')} />
      )}
    </>
  )
}
