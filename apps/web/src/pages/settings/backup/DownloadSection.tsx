import { backupPath } from '@steward/contracts'
import { api, absoluteUrlOf } from '../../../api/index.ts'
import { useT } from '../../../messages/index.ts'
import { Section } from '../../../ui/index.ts'
import { PasswordForm } from './PasswordForm.tsx'

async function download(password: string) {
  const { id } = await api.makeBackup({ body: { password } })
  location.assign(absoluteUrlOf(backupPath(id)))
}

export function DownloadSection() {
  const t = useT()
  return (
    <Section label={t('ownData:download')}>
      <div className="grid content-start gap-4">
        <p className="max-w-[68ch]">
          {t('ownData:downloadWhy')} {t('ownData:onlyRoot')}
        </p>
        <PasswordForm label={t('ownData:downloadPassword')} action={t('ownData:downloadAction')} onSubmit={download} />
      </div>
    </Section>
  )
}
