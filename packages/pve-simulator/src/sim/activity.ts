import { noise, smoothNoise } from './random.ts'

const day = 86400

/** A load factor from 0.4 to 2.1 for any moment. Evenings are busier than nights, and it varies by the minute. */
export function activityFactor(seed: number, seconds: number): number {
  const jitter = 0.9 + 0.2 * noise(seed ^ 0x33, Math.floor(seconds / 10))
  const ofDay = 1 + 0.3 * Math.sin((2 * Math.PI * (seconds - 15 * 3600)) / day)
  const slow = 0.75 + 0.5 * smoothNoise(seed, seconds / 1800)
  const fast = 0.85 + 0.3 * smoothNoise(seed ^ 0x55, seconds / 45)
  return ofDay * slow * fast * jitter
}

/** The mean load that results in `cpu` at this moment. */
export const meanLoad = (cpu: number | undefined, seed: number, now: number): number | undefined =>
  cpu === undefined ? undefined : cpu / activityFactor(seed, now / 1000)
