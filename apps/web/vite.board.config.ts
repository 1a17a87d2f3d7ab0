import react from '@vitejs/plugin-react'
import { defineConfig } from 'vite'
import { buildTargetOf } from './browsers.ts'
import { serviceWorker } from './service-worker-plugin.ts'
import { themeColours } from './theme-colours-plugin.ts'

/** The household board runs on much older browsers than the console, so it is built separately, after the console. */
export default defineConfig({
  plugins: [react(), themeColours(), serviceWorker('board')],
  publicDir: false,
  build: {
    target: buildTargetOf('board'),
    emptyOutDir: false,
    modulePreload: false,
    rolldownOptions: { input: 'board.html' },
  },
})
