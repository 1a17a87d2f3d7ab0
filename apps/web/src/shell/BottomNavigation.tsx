import type { DemoInfo } from '@steward/contracts'
import { useT } from '../messages/index.ts'
import { loadPalette } from '../palette/index.ts'
import type { NavItemKey } from '../routes/index.ts'
import { cx, Icon, Popover, popoverItemClass } from '../ui/index.ts'
import { DemoControls } from './DemoControls.tsx'
import { NavItemCount } from './NavItemCount.tsx'
import { NavItemLink } from './NavItemLink.tsx'
import { useNavigation } from './use-navigation.ts'

const navItemClass =
  'relative grid h-14.5 cursor-pointer content-center justify-items-center gap-0.5 text-2xs text-ink-3 before:absolute before:-top-px before:w-8'
const currentClass = 'font-semibold text-ink before:border-t-2'
const countClass = 'absolute top-1 left-1/2 ms-1.5'

const inBar = new Set<NavItemKey>(['overview', 'findings', 'guests', 'mine', 'activity', 'runs'])

type Props = {
  cluster: string | null
  onSearch: () => void
  /** The demo's controls are the first entry of the More menu. */
  demo: DemoInfo | null
}

/** The navigation of phones and narrow windows. */
export function BottomNavigation({ cluster, onSearch, demo }: Props) {
  const t = useT()
  const { groups, current } = useNavigation(cluster)
  const places = groups.flat()
  const others = places.filter(({ key }) => !inBar.has(key))
  return (
    // A spacer that reserves the bar's height below the page.
    <div className="h-17 lg:hidden">
      <nav
        data-foot-bar
        className="fixed inset-x-0 bottom-0 z-6 grid auto-cols-fr grid-flow-col border-t border-line-2 bg-ground pb-[env(safe-area-inset-bottom)]"
        aria-label={t('shell:main')}
      >
        {places
          .filter(({ key }) => inBar.has(key))
          .map(({ key, icon, link }) => (
            <NavItemLink
              key={key}
              {...link}
              isCurrent={key === current}
              className={cx(navItemClass, key === current && currentClass)}
            >
              <Icon name={icon} size={20} />
              {t(`shell:${key}`)}
              <span className={countClass}>
                <NavItemCount place={key} />
              </span>
            </NavItemLink>
          ))}
        {cluster !== null && (
          <button type="button" className={navItemClass} onPointerDown={() => void loadPalette()} onClick={onSearch}>
            <Icon name="search" size={20} />
            {t('shell:find')}
          </button>
        )}
        <Popover
          side="end"
          className={cx(navItemClass, others.some(({ key }) => key === current) && currentClass)}
          trigger={
            <>
              <Icon name="menu" size={20} />
              {t('more')}
              {others.some(({ key }) => key === 'history') && (
                <span className={countClass}>
                  <NavItemCount place="history" />
                </span>
              )}
            </>
          }
        >
          {(close) => (
            <>
              {demo && <DemoControls demo={demo} onDone={close} />}
              {others.map(({ key, icon, link }) => (
                <NavItemLink
                  key={key}
                  {...link}
                  isCurrent={key === current}
                  className={popoverItemClass}
                  onClick={close}
                >
                  <Icon name={icon} />
                  <span className="me-auto">{t(`shell:${key}`)}</span>
                  <NavItemCount place={key} />
                </NavItemLink>
              ))}
            </>
          )}
        </Popover>
      </nav>
    </div>
  )
}
