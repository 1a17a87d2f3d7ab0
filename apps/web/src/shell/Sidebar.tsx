import { useT } from '../messages/index.ts'
import { loadPalette } from '../palette/index.ts'
import { cx, Icon } from '../ui/index.ts'
import { AccountMenu } from './AccountMenu.tsx'
import { ClusterSwitch } from './ClusterSwitch.tsx'
import { DataAge } from './DataAge.tsx'
import { NavItemCount } from './NavItemCount.tsx'
import { NavItemLink } from './NavItemLink.tsx'
import { useNavigation } from './use-navigation.ts'

const isMac = /Mac|iPhone|iPad/.test(navigator.platform)

const navItemClass = cx(
  'group relative flex h-8 items-center gap-2.75 ps-5 pe-4 text-ink-2 hover:bg-hover touch:h-10',
  'focus-visible:shadow-none focus-visible:inset-ring-2 focus-visible:inset-ring-accent',
  'before:absolute before:inset-y-1.5 before:start-0 aria-[current]:font-semibold aria-[current]:text-ink aria-[current]:before:border-s-3',
)

/** The navigation of wide windows. In narrow ones only its first and last line remain, as a bar at the top. */
export function Sidebar({ cluster, onSearch }: { cluster: string | null; onSearch: () => void }) {
  const t = useT()
  const { groups, current } = useNavigation(cluster)
  return (
    <header className="sticky top-0 z-5 flex border-line bg-ground max-lg:h-12 max-lg:items-center max-lg:border-b max-lg:pe-4 lg:h-dvh lg:flex-col lg:overflow-y-auto lg:border-e lg:pt-3.5 lg:pb-1.5">
      <ClusterSwitch cluster={cluster} />
      {cluster !== null && (
        <button
          type="button"
          className="mx-3 mt-2 flex h-control flex-none cursor-pointer items-center gap-2.5 rounded-md border border-line-2 bg-sheet ps-2 pe-1.5 text-sm text-ink-3 hover:bg-hover max-lg:hidden"
          onPointerEnter={() => void loadPalette()}
          onClick={onSearch}
        >
          <Icon name="search" size={14} />
          {t('shell:find')}
          <kbd className="ms-auto">{isMac ? '⌘K' : 'Ctrl K'}</kbd>
        </button>
      )}
      <nav className="flex flex-1 flex-col max-lg:hidden" aria-label={t('shell:main')}>
        {groups.map((places) => (
          <div key={places[0]?.key} className="pt-4 last:mt-auto">
            {places.map(({ key, icon, link }) => (
              <NavItemLink key={key} {...link} isCurrent={key === current} className={navItemClass}>
                <span className="text-ink-3 group-aria-[current]:text-ink">
                  <Icon name={icon} />
                </span>
                <span className="me-auto">{t(`shell:${key}`)}</span>
                <NavItemCount place={key} />
              </NavItemLink>
            ))}
          </div>
        ))}
      </nav>
      <div className="flex items-center gap-x-2 max-lg:ms-auto max-lg:flex-row-reverse lg:ms-5 lg:me-3 lg:mt-2.5 lg:border-t lg:border-line lg:pt-1.5">
        <AccountMenu />
        {cluster !== null && <DataAge />}
      </div>
    </header>
  )
}
