/* Third-party licences: licenses.txt */
"use strict";(()=>{var n=t=>t==="local"?localStorage:sessionStorage;function e(t,o){try{return n(t).getItem(`postrider.${o}`)}catch{return null}}var r=e("local","theme");r&&(document.documentElement.dataset.theme=r);})();
