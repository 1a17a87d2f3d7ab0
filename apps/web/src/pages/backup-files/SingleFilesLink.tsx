import { isOnBackupServer } from '@steward/verdicts'
import { Link } from '@tanstack/react-router'
import { useClusterId } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { ButtonLink } from '../../ui/index.ts'

type Props = { backup: { node: string; volid: string }; variant: 'link' | 'button' | 'small' }

/** Opens the files in a backup. Only a Backup Server can list them, so other backups get no link. */
export function SingleFilesLink({ backup: { node, volid }, variant }: Props) {
  const t = useT()
  const link = paths.backupFiles(useClusterId(), { node, volume: volid })
  if (!isOnBackupServer(volid)) return null
  return variant === 'link' ? (
    <Link {...link} className="tap link-action">
      {t('backupFiles:title')}
    </Link>
  ) : (
    <ButtonLink {...link} size={variant === 'small' ? 'small' : 'normal'}>
      {t('backupFiles:title')}
    </ButtonLink>
  )
}
