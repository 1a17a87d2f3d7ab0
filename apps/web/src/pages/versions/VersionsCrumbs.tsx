import { Link } from '@tanstack/react-router'
import { useClusterId, useStorages } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { Crumbs, Icon } from '../../ui/index.ts'

type Props = { of: string; id: string; name: string }

export const hasPage = (of: string) => of === 'guest' || of === 'node' || of === 'storage'

/** Back to the guest, node or storage, or else to the versions of everything. */
export function VersionsCrumbs({ of, id, name }: Props) {
  const t = useT()
  const cluster = useClusterId()
  const storage = useStorages().rows.find((row) => row.storage === id)
  if (!hasPage(of))
    return (
      <Crumbs label={t('node:versions')}>
        <Link {...paths.allVersions(cluster)}>{t('node:versions')}</Link>
        <Icon name="right" size={12} />
        <span>{name}</span>
      </Crumbs>
    )
  const lists = {
    guest: <Link {...paths.guests(cluster)}>{t('guests:title')}</Link>,
    node: <Link {...paths.nodes(cluster)}>{t('nodes:title')}</Link>,
    storage: <Link {...paths.storages(cluster)}>{t('storage:title')}</Link>,
  }
  const page =
    of === 'guest'
      ? paths.guest(cluster, id)
      : of === 'node'
        ? paths.node(cluster, id)
        : storage && paths.storage(cluster, storage.node, id)
  return (
    <Crumbs label={t('node:versions')}>
      {lists[of]}
      <Icon name="right" size={12} />
      {page ? <Link {...page}>{name}</Link> : <span>{name}</span>}
      <Icon name="right" size={12} />
      <span>{t('node:versions')}</span>
    </Crumbs>
  )
}
