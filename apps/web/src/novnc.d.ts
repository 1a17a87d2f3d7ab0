/** Declares only the noVNC API in use; the published types are for a release with other paths. */
declare module '@novnc/novnc' {
  type Credentials = { username: string; password: string; target: string }

  export default class Rfb extends EventTarget {
    constructor(target: HTMLElement, address: string, options: { credentials: Credentials; shared: boolean })
    scaleViewport: boolean
    viewOnly: boolean
    focusOnClick: boolean
    background: string
    disconnect(): void
    focus(): void
    sendCtrlAltDel(): void
    /** `code`: the physical key's code; null if there is none. */
    sendKey(keysym: number, code: string | null): void
  }
}
