import { Menu as Base } from '@base-ui/react/menu'
import type { RefObject } from 'react'
import { cx } from './cx.ts'
import { Icon } from './graphics/Icon.tsx'
import type { MenuItem, MenuGroup } from './Menu.tsx'

type Props = {
  anchor: RefObject<HTMLButtonElement | null>
  title: string
  groups: readonly MenuGroup[]
  onClose: () => void
}

const popup =
  'max-h-(--available-height) min-w-52 overflow-y-auto rounded-lg bg-sheet p-1.5 text-sm shadow-pop outline-0 forced-colors:border'
const narrow = 'max-w-[min(20rem,calc(100vw-1rem))]'

export function MenuPopup({ anchor, title, groups, onClose }: Props) {
  const filled = groups.filter(({ items }) => items.length > 0)
  const columns = filled.filter(({ label }) => label !== undefined)
  const isWide = columns.length > 1
  return (
    <Base.Root open onOpenChange={(next) => !next && onClose()}>
      <Base.Portal>
        <Base.Positioner
          anchor={anchor}
          align="end"
          sideOffset={4}
          collisionPadding={8}
          // On a phone it may cover its button, so that all of it is in sight.
          collisionAvoidance={{ side: isWide ? 'shift' : 'flip' }}
          className="z-22 outline-0"
        >
          <Base.Popup
            finalFocus={anchor}
            className={cx(popup, isWide ? 'max-w-[min(38rem,calc(100vw-1rem))] max-sm:w-screen' : narrow)}
          >
            {isWide && (
              <p aria-hidden="true" className="truncate px-2.5 py-1.5 font-semibold sm:hidden">
                {title}
              </p>
            )}
            <div className={cx(isWide && 'gap-1.5 sm:flex')}>
              {columns.map(({ label, items }) => (
                <Base.Group
                  key={label}
                  className={cx(isWide && 'grid content-start max-sm:grid-cols-2 sm:min-w-40 sm:flex-auto')}
                >
                  <Base.GroupLabel className="col-span-full px-2.5 pt-1.5 pb-0.5 text-xs text-ink-3">
                    {label}
                  </Base.GroupLabel>
                  <Items items={items} />
                </Base.Group>
              ))}
            </div>
            {filled
              .filter(({ label }) => label === undefined)
              .map(({ items }, index) => (
                <Base.Group
                  key={items[0]?.label}
                  className={cx(
                    index + columns.length > 0 && 'mt-1.5 border-t border-line pt-1.5',
                    isWide && 'grid grid-cols-2 sm:flex sm:flex-wrap sm:*:last:ms-auto',
                  )}
                >
                  <Items items={items} />
                </Base.Group>
              ))}
          </Base.Popup>
        </Base.Positioner>
      </Base.Portal>
    </Base.Root>
  )
}

const Items = ({ items }: { items: readonly MenuItem[] }) =>
  // oxlint-disable-next-line react/no-array-index-key -- the items of an open menu do not change places
  items.map((item, place) => <Item key={place} item={item} />)

function Item({ item }: { item: MenuItem }) {
  const { icon, label, hint, off = null } = item
  const classes = cx(
    'flex min-h-8 items-center gap-2 rounded-md px-2.5 py-1 outline-0 data-highlighted:bg-selected touch:min-h-touch forced-colors:data-highlighted:bg-[Highlight]',
    off === null ? 'cursor-pointer' : 'cursor-not-allowed text-ink-off',
  )
  const note = off ?? hint
  const content = (
    <>
      {icon && <Icon name={icon} size={14} />}
      <span className="flex min-w-0 flex-1 flex-wrap items-baseline justify-between gap-x-2.5 wrap-anywhere">
        {label}
        {note !== undefined && (
          <small className={cx('text-xs', off === null ? 'text-ink-3' : 'text-ink-2')}> {note}</small>
        )}
      </span>
    </>
  )
  if ('onChoose' in item)
    return (
      <Base.Item disabled={off !== null} onClick={item.onChoose} className={classes}>
        {content}
      </Base.Item>
    )
  return (
    <Base.SubmenuRoot disabled={off !== null}>
      <Base.SubmenuTrigger className={classes}>
        {content}
        <Icon name="right" size={12} />
      </Base.SubmenuTrigger>
      <Base.Portal>
        <Base.Positioner collisionPadding={8} className="z-22 outline-0">
          <Base.Popup className={cx(popup, narrow)}>
            <Items items={item.items} />
          </Base.Popup>
        </Base.Positioner>
      </Base.Portal>
    </Base.SubmenuRoot>
  )
}
