import { useQuery } from '@tanstack/react-query'
import { apiQuery, useSession } from '../../api/index.ts'
import { useT } from '../../messages/index.ts'
import { AddressLine, CodeLine } from '../../ui/index.ts'

/** How this installation is opened to other devices. Only admins can read how it was installed. */
export function OpenToDevices() {
  const t = useT()
  const session = useSession()?.session
  const { data } = useQuery({ ...apiQuery('readAbout'), enabled: session?.mode === 'signed-in' && session.admin })
  const listen = data?.installation.listen
  if (listen?.file === null)
    return (
      <div className="w-full pt-2 text-sm">
        <p>{t('settings:listenStart')}</p>
        <CodeLine command={listen.line} />
      </div>
    )
  return (
    <div className="w-full pt-2 text-sm">
      <p>{listen ? t('settings:listenFile', { file: listen.file }) : t('settings:listenAny')}</p>
      <AddressLine address={listen?.line ?? 'STEWARD_HOST=0.0.0.0'} />
    </div>
  )
}
