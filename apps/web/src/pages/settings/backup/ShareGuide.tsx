import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { useState } from 'react'
import { apiQuery } from '../../../api/index.ts'
import { useT } from '../../../messages/index.ts'
import { CodeLine, FoldedSection, StatusLabel, TextField, UntrustedText } from '../../../ui/index.ts'
import { isPlainPath, shareCommands } from './share-commands.ts'

/** How to send the nightly backups to a share, for the way in which this Steward is installed. */
export function ShareGuide() {
  const t = useT()
  return (
    <FoldedSection label={t('ownData:share')} small={t('ownData:shareSmall')}>
      <Steps />
    </FoldedSection>
  )
}

function Steps() {
  const t = useT()
  const { data } = useQuery({ ...apiQuery('readOwnData'), refetchInterval: 10_000 })
  const [typed, setTyped] = useState<string | null>(null)
  if (!data) return null
  const { where, container, location } = data.share
  if (where === null) return <p className="text-sm">{t('ownData:share-none')}</p>
  const path = typed ?? (where === 'lxc' ? '/mnt/pve/nas' : '/mnt/nas')
  const isValid = isPlainPath(path)
  return (
    <div className="grid max-w-192 grid-cols-1 gap-3 text-sm">
      <p>{t(where === 'lxc' ? 'ownData:shareOnNode' : 'ownData:shareOnHost')}</p>
      <TextField
        label={t('ownData:sharePath')}
        ascii
        value={path}
        error={isValid ? null : t('ownData:sharePathRule')}
        onChange={({ target }) => setTyped(target.value)}
      />
      <p>{t(`ownData:share-${where}`)}</p>
      {isValid && shareCommands(where, path, container).map((command) => <CodeLine key={command} command={command} />)}
      <StatusLabel mark={location === null ? 'off' : 'ok'} wrap>
        {t(location === null ? 'ownData:shareNot' : 'ownData:shareUsed')}{' '}
        {location !== null && <UntrustedText text={location} max={300} mono />}
      </StatusLabel>
      {!data.nightly.isOn && (
        <Link to="/settings/backup" className="link">
          {t('ownData:shareEnable')}
        </Link>
      )}
    </div>
  )
}
