import { useT } from '../messages/index.ts'
import { pveTabSuffix } from './pve-tab.ts'
import { useActionContext } from './use-action-context.ts'

type Props = { tabs: readonly ('acme' | 'sdn' | 'ceph' | 'certificates')[]; node?: string }

/** Links to what only PVE's own interface edits, on a node or else in the datacenter. */
export function PveLinks({ tabs, node }: Props) {
  const t = useT()
  const page = useActionContext()?.pvePage(node ?? '', node ? `node/${node}` : 'root')
  return (
    <p className="flex flex-wrap gap-x-4 gap-y-2 py-2.5 text-sm text-ink-3">
      {t('system:inPve')}
      {tabs.map((tab) =>
        page && 'url' in page ? (
          <a
            key={tab}
            href={`${page.url}${pveTabSuffix(node ? 'node' : 'root', tab)}`}
            target="_blank"
            rel="noreferrer"
            className="link tap"
          >
            {t(`system:pve-${tab}`)}
          </a>
        ) : (
          <span key={tab}>{t(`system:pve-${tab}`)}</span>
        ),
      )}
    </p>
  )
}
