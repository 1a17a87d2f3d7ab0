import { cx } from '../cx.ts'

const bubbles = {
  fine: 'rounded-full bg-ink',
  warn: 'translate-x-[calc(-50%+1rem)] bg-warn-fill [clip-path:polygon(50%_0,100%_100%,0_100%)]',
  critical: 'translate-x-[calc(-50%+1.625rem)] rounded-sm bg-critical-fill',
  unknown: 'rounded-full border-[1.5px] border-dashed border-unknown',
}

/** A spirit level under the headline: the bubble is centred when all is well, and drifts with the worst finding. */
export function SpiritLevel({ worst, label }: { worst: keyof typeof bubbles; label?: string }) {
  return (
    <div
      data-level
      className="relative mb-2 h-0.5 bg-ink forced-color-adjust-none"
      {...(label === undefined ? { 'aria-hidden': true } : { role: 'img', 'aria-label': label })}
    >
      <span className="absolute top-1/2 left-1/2 h-4.5 w-18 -translate-1/2 border-x-2 border-ink bg-ground shadow-[inset_0_1px_var(--color-line),inset_0_-1px_var(--color-line)]" />
      <span
        className={cx(
          'absolute top-1/2 left-1/2 size-3 -translate-1/2 transition-transform duration-slow',
          bubbles[worst],
        )}
      />
    </div>
  )
}
