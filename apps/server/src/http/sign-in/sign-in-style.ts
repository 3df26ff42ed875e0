/** Style of the sign-in page, with the colours of `apps/web/src/shared/styles/tokens.css`. */
export const signInStyle = (font: string): string => `
@font-face{font-family:"Instrument Sans Variable";font-weight:400 700;src:url("${font}") format("woff2")}
:root{color-scheme:light dark;--ground:light-dark(#edf1ef,#0b1312);--pane:light-dark(#fafcfb,#111c1a);
--well:light-dark(#f3f7f5,#0e1716);--ink:light-dark(#16211e,#e3ede9);--ink-2:light-dark(#43524d,#a9bbb4);
--ink-3:light-dark(#5c6c66,#8a9d95);--line:light-dark(#cbd6d1,#263732);--line-strong:light-dark(#7a8c85,#61786f);
--edge:light-dark(#2f8f78,#5cc9ac);--accent:light-dark(#0b6b57,#5cc9ac);--on-accent:light-dark(#fff,#06231c);
--hover:light-dark(#e4ece9,#182724);--leader:light-dark(#ab7a08,#f0b44c);--down:light-dark(#a8324f,#d4506f);
--down-ink:light-dark(#9b2442,#ff8ca3);--down-tint:light-dark(#f8e1e6,#3a1620);--ok-tint:light-dark(#ddf0e2,#12301d)}
:root[data-theme=light]{color-scheme:light}:root[data-theme=dark]{color-scheme:dark}
*,::before,::after{box-sizing:border-box;margin:0}
body{min-height:100dvh;overflow-x:hidden;background:var(--ground);color:var(--ink);
font:14px/20px "Instrument Sans Variable","PingFang SC","Microsoft YaHei","Noto Sans CJK SC","WenQuanYi Micro Hei",system-ui,sans-serif}
input,button{color:inherit;font:inherit}
:focus-visible{outline:2px solid var(--accent);outline-offset:1px}
.sign{position:relative;display:grid;place-items:center;min-height:100dvh;padding:24px 12px;overflow:hidden}
.ring{position:absolute;top:50%;left:50%;width:860px;height:860px;transform:translate(-50%,-50%);fill:none}
.ring .orbit{stroke:var(--edge);stroke-opacity:.45;stroke-width:2}
.ring .links{stroke:var(--line);stroke-width:1.25}
.ring .gap{fill:var(--ground)}.ring .member{fill:var(--line)}.ring .leader{fill:var(--leader)}
.ring .halo{stroke:var(--leader);stroke-width:3}
.card{position:relative;display:grid;gap:16px;width:min(400px,100%);padding:26px 28px 24px;
border:1px solid var(--line);border-radius:2px;background:var(--pane)}
.card::before,.card::after{content:"";position:absolute;pointer-events:none;border:solid var(--edge)}
.card::before{top:-1px;left:-1px;width:26px;height:26px;border-width:2px 0 0 2px}
.card::after{right:-1px;bottom:-1px;width:12px;height:12px;border-width:0 2px 2px 0;opacity:.55}
.brand{display:flex;align-items:center;gap:10px;font-size:15px;font-weight:600}
.brand svg{width:24px;height:24px;fill:none;stroke:currentColor;stroke-width:1.5}
.brand .ground{stroke:var(--edge)}.brand .light{fill:var(--leader);stroke:none}
h1{font-size:22px;line-height:28px;font-weight:600;letter-spacing:-.01em}
h1+p{margin-top:2px;color:var(--ink-2);overflow-wrap:anywhere}
.button{display:flex;align-items:center;justify-content:center;gap:8px;min-height:38px;padding:4px 12px;
border:1px solid var(--line-strong);border-radius:3px;background:var(--pane);color:var(--ink);font-weight:600;
text-decoration:none;cursor:pointer}
.button:hover{background:var(--hover)}
.button.primary{border-color:var(--accent);background:var(--accent);color:var(--on-accent)}
.button.primary:hover{filter:brightness(1.08)}
.button:disabled{border-color:var(--line);background:var(--well);color:var(--ink-3);cursor:default;filter:none}
.button svg{width:16px;height:16px;fill:none;stroke:currentColor;stroke-width:1.75;stroke-linecap:round;stroke-linejoin:round}
.label,.or{color:var(--ink-3);font-size:12px;line-height:16px;font-weight:500}
.or{display:flex;align-items:center;gap:12px}
.or::before,.or::after{content:"";flex:1;border-top:1px solid var(--line)}
form{display:grid;gap:11px}label{display:grid;gap:4px}
input{width:100%;height:36px;padding:4px 10px;border:1px solid var(--line-strong);border-radius:3px;background:var(--well)}
.help{padding-top:13px;border-top:1px solid var(--line);color:var(--ink-2)}
.note{padding:8px 10px;border-left:2px solid var(--edge);background:var(--ok-tint);overflow-wrap:anywhere}
.note[role=alert]{border-color:var(--down);background:var(--down-tint)}
@media (max-width:700px){.sign{align-items:start;padding-top:44px}.card{padding:22px 18px 20px}
.button,input{min-height:44px;font-size:16px}
.ring{top:112%;width:760px;height:760px;transform:translate(-50%,-50%) rotate(54deg)}}`;
